package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.sbe.common.ApprovalDecoder;
import io.lockstep.sbe.common.ApprovalStatus;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The approval rules and the open approvals. Not thread-safe. */
public final class ApprovalRegistry
{
    /** The threshold that no amount exceeds. */
    public static final long NO_THRESHOLD = Long.MIN_VALUE;

    private static final int SINCE_APPROVALS = 8;

    private final Map<Integer, Rule> rules = new TreeMap<>();
    private final Map<Long, ApprovalView> approvals = new TreeMap<>();

    /** The amounts of an asset above which a second person must approve, in minor units. */
    public record Rule(int assetId, long adjustmentsAbove, long withdrawalsAbove)
    {
    }

    /** A copy, by asset id. */
    public List<Rule> rules()
    {
        return List.copyOf(rules.values());
    }

    /** A copy, oldest first. */
    public List<ApprovalView> approvals()
    {
        return List.copyOf(approvals.values());
    }

    void put(final Rule rule)
    {
        rules.put(rule.assetId, rule);
        rules.remove(rule.assetId, new Rule(rule.assetId, NO_THRESHOLD, NO_THRESHOLD));
    }

    void put(final ApprovalDecoder approval)
    {
        if (ApprovalStatus.WAITING == approval.status() || ApprovalStatus.PERMITTED == approval.status())
        {
            approvals.put(approval.approvalId(), ApprovalView.of(approval));
        }
        else
        {
            approvals.remove(approval.approvalId());
        }
    }

    void image(final ModelSerializer image)
    {
        if (image.isSince(SINCE_APPROVALS))
        {
            final List<Rule> knownRules = new ArrayList<>(rules.values());
            image.each(knownRules, new Rule(0, 0, 0), (rule) -> new Rule(
                image.value(rule.assetId), image.value(rule.adjustmentsAbove), image.value(rule.withdrawalsAbove)));
            knownRules.forEach(this::put);
            final List<ApprovalView> known = new ArrayList<>(approvals.values());
            image.each(known, ApprovalView.NONE, (approval) -> approval.image(image));
            known.forEach((approval) -> approvals.put(approval.approvalId(), approval));
        }
    }
}
