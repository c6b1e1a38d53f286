package io.lockstep.node.standby;

import java.util.stream.IntStream;

/**
 * Reads a poll of three nodes in a scenario table. {@code L5/4@200} is a leader in Raft term 5 whose service has
 * applied term 4, with commit position 200. {@code F} is a follower, {@code E} a node in an election, and a dash a node
 * that does not answer. {@code >1} names the node's leader, which earlier releases do not. An asterisk gives a node
 * another restore id, an exclamation mark closes it as superseded, and a question mark makes its report one poll older.
 * With a plus sign, the node has committed since its answer before. With a caret, its last tick precedes all polls.
 * With a tilde, it reports no tick, like earlier releases.
 */
final class ReportParser
{
    private ReportParser()
    {
    }

    static SitePoll parse(final String poll, final long nowNs)
    {
        final String[] nodes = poll.split(" ");
        return new SitePoll(3, nowNs, IntStream.range(0, nodes.length).filter((id) -> !"-".equals(nodes[id]))
            .mapToObj((id) -> report(id, nodes[id], nodes[id].endsWith("?") ? nowNs - 1 : nowNs)).toList());
    }

    private static NodeReport report(final int nodeId, final String node, final long timeNs)
    {
        final String before = node.contains("+") ? node.replaceFirst("@\\d+", "@0") : node;
        final NodeReport previous = NodeReport.parse(nodeId, status(before), timeNs - 1, timeNs - 1, null);
        return NodeReport.parse(nodeId, status(node), timeNs, timeNs, previous);
    }

    static String status(final String node)
    {
        final String[] numbers = node.substring(1).split("[^-\\d]");
        return """
            {"ready":%b,"role":"%s","raftTermId":%s,"leadershipTermId":%s,"commitPosition":%s,"eventPosition":0,\
            "snapshotLogPosition":-1,"restoreId":"%s","closure":"%s"%s%s}"""
            .formatted(!node.startsWith("E"), node.startsWith("L") ? "LEADER" : "FOLLOWER", numbers[0], numbers[1],
            numbers[2], node.contains("*") ? "other" : "", node.contains("!") ? "SUPERSEDED" : "NONE",
            node.contains(">") ? ",\"leaderId\":" + numbers[3] : "",
            node.contains("~") ? "" : ",\"tickAgeMs\":" + (node.contains("^") ? 1 : 0));
    }
}
