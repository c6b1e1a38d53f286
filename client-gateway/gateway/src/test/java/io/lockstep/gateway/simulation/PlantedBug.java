package io.lockstep.gateway.simulation;

import io.lockstep.core.simulation.PatchedBuild.Patch;

/** The bugs that the simulation must find, each as a change to one line of the product. */
enum PlantedBug
{
    LOGON_NAMES_NO_SEQUENCE(PlantedBug.SEQUENCER,
        "onLogon(account.accountId(), account.accountSeq())", "account.accountSeq()"),
    NO_PROBE_AFTER_A_FAILOVER(PlantedBug.SEQUENCER, "if (isTrader || accounts.get(i).isFollowed)", "if (false)"),
    LOSS_IS_NOT_ANNOUNCED(PlantedBug.SEQUENCER,
        "dispatcher.dispatchFailure(account.accountId, deliveredSeq, announced);", ""),
    GAP_IS_NEVER_REPAIRED(PlantedBug.SEQUENCER, "repairer.poll(nowNs, context.recoveryTimeoutNs())", "0"),
    RESTORE_IS_NOT_NOTICED(PlantedBug.SEQUENCER, "RESTORE_SESSION_GAP = 5_000_000", "RESTORE_SESSION_GAP = 1L << 60"),
    REPORT_IS_REPEATED(PlantedBug.SEQUENCER, "account.accountSeq = newSeq;", "account.accountSeq = newSeq - 1;"),
    SNAPSHOT_LACKS_ITS_FIRST_ORDER(PlantedBug.CLIENT + "ReportFetcher.java",
        "List.copyOf(snapshot)", "snapshot.stream().skip(1).toList()"),
    TRADED_ID_IS_FORGOTTEN(PlantedBug.NODE + "core/order/OrderRegistry.java", "keepsTradedIds && ", "false && "),
    OLD_REQUEST_IS_NOT_STALE(PlantedBug.NODE + "core/OrderCommandHandler.java",
        "command.requestTimeNs <= account.forgottenRequestTimeNs() || ", ""),
    TRANSFER_ID_IS_NOT_CHECKED(PlantedBug.NODE + "core/MoneyCommandHandler.java",
        "final int index = transfers.find(command.accountId, command.transferId);",
        "if (true) return RejectCode.NONE; final int index = 0;"),
    FENCE_RELEASES_EARLY(PlantedBug.NODE + "service/egress/PayoutFence.java",
        "!core.site().isFenced || !isWithdrawal", "true || !isWithdrawal");

    static final String NODE = "cluster-node/src/main/java/io/lockstep/";
    private static final String CLIENT = "client-gateway/client/src/main/java/io/lockstep/client/";
    private static final String SEQUENCER = CLIENT + "ReportSequencer.java";

    final Patch patch;

    PlantedBug(final String file, final String text, final String replacement)
    {
        patch = new Patch(file, text, replacement);
    }
}
