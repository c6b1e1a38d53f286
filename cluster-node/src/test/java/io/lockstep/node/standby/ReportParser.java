package io.lockstep.node.standby;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Reads a poll in a scenario table. {@code L5/4@200} is a leader in Raft term 5 whose service has applied term 4, with
 * commit position 200. {@code F} is a follower, and {@code E} a node in an election. An asterisk gives a node another
 * restore id, and a question mark makes its report one poll older.
 */
final class ReportParser
{
    private ReportParser()
    {
    }

    static List<NodeReport> parse(final String poll, final long nowNs)
    {
        final String[] nodes = poll.split(" ");
        return IntStream.range(0, nodes.length)
            .mapToObj((id) -> report(id, nodes[id], nodes[id].endsWith("?") ? nowNs - 1 : nowNs)).toList();
    }

    private static NodeReport report(final int nodeId, final String node, final long timeNs)
    {
        final String[] numbers = node.substring(1).split("[/@*?]");
        final String status = """
            {"ready":%b,"role":"%s","raftTermId":%s,"leadershipTermId":%s,"commitPosition":%s,"eventPosition":0,\
            "snapshotLogPosition":-1,"restoreId":"%s"}"""
            .formatted(!node.startsWith("E"), node.startsWith("L") ? "LEADER" : "FOLLOWER", numbers[0], numbers[1],
            numbers[2], node.contains("*") ? "other" : "");
        return NodeReport.parse(nodeId, status, timeNs, timeNs);
    }
}
