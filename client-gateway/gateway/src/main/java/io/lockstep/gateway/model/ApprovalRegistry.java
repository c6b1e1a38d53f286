package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.sbe.common.ApprovalStatus;
import io.lockstep.sbe.snapshot.ApprovalExtrasRecordDecoder;
import io.lockstep.sbe.snapshot.TransferRuleRecordDecoder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The approval rules and the open approvals. Not thread-safe. */
public final class ApprovalRegistry
{
    /** The threshold that no amount exceeds. */
    public static final long NO_THRESHOLD = Long.MIN_VALUE;

    private static final int SINCE_APPROVALS = 8;

    private final Map<Integer, Rule> rules = new TreeMap<>();
    private final NavigableMap<Long, ApprovalView> approvals = new TreeMap<>();

    /** The amounts of an asset above which a second person must approve, in minor units. */
    public record Rule(
        int assetId, long adjustmentsAbove, long withdrawalsAbove, long depositsAbove, long transfersAbove)
    {
        static Rule none(final int assetId)
        {
            return new Rule(assetId, NO_THRESHOLD, NO_THRESHOLD, NO_THRESHOLD, NO_THRESHOLD);
        }

        Rule image(final ModelSerializer image)
        {
            final boolean hasAll = image.isSince(ModelSerializer.SINCE_SITES);
            return new Rule(
                image.value(assetId), image.value(adjustmentsAbove), image.value(withdrawalsAbove),
                hasAll ? image.value(depositsAbove) : NO_THRESHOLD,
                hasAll ? image.value(transfersAbove) : NO_THRESHOLD);
        }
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
        rules.remove(rule.assetId, Rule.none(rule.assetId));
    }

    /**
     * Restores an asset's transfer thresholds. In a snapshot, this record follows the record with the asset's other
     * thresholds.
     */
    void restore(final TransferRuleRecordDecoder record)
    {
        final Rule old = rules.getOrDefault(record.assetId(), Rule.none(record.assetId()));
        put(new Rule(
            old.assetId, old.adjustmentsAbove, old.withdrawalsAbove, record.depositsAbove(), record.transfersAbove()));
    }

    /**
     * Restores an approval's extra fields. In a snapshot, this record follows its approval's record, and approvals are
     * in id order.
     */
    void restore(final ApprovalExtrasRecordDecoder record)
    {
        put(approvals.lastEntry().getValue()
            .with(record.toAccountId(), record.depositsAbove(), record.transfersAbove()));
    }

    void put(final ApprovalView approval)
    {
        if (ApprovalStatus.WAITING == approval.status() || ApprovalStatus.PERMITTED == approval.status())
        {
            approvals.put(approval.approvalId(), approval);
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
            image.each(knownRules, Rule.none(0), (rule) -> rule.image(image));
            knownRules.forEach(this::put);
            final List<ApprovalView> known = new ArrayList<>(approvals.values());
            image.each(known, ApprovalView.NONE, (approval) -> approval.image(image));
            known.forEach((approval) -> approvals.put(approval.approvalId(), approval));
        }
    }
}
