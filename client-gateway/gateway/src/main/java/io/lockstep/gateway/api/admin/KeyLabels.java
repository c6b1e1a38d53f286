package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.ApprovalView;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.sbe.common.ApprovalKind;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A snapshot of the labels of the staff's API keys, and the reasons why a label may be misleading. */
final class KeyLabels
{
    private static final int MAX_BYTES = 64;
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");
    private static final Pattern DECORATION = Pattern.compile("[^\\p{L}\\p{N}]");

    private final Map<String, String> byName = new HashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private final Set<String> waitingKeys;

    KeyLabels(final List<ApiKey> staff, final List<ApprovalView> approvals)
    {
        staff.stream().filter((key) -> null != key.label()).forEach((key) ->
        {
            byName.put(key.name(), key.label());
            counts.merge(skeleton(key.label()), 1, Integer::sum);
        });
        waitingKeys = approvals.stream().filter((approval) -> ApprovalKind.KEY == approval.kind())
            .map(ApprovalView::reason).collect(Collectors.toSet());
    }

    /** Returns the parameter {@code label}, or null. */
    static String read(final Params params)
    {
        final String label = params.optional("label");
        if (null == label)
        {
            return null;
        }
        final int length = label.getBytes(StandardCharsets.UTF_8).length;
        if (length > MAX_BYTES)
        {
            throw ApiErrors.invalid("label", "must have at most " + MAX_BYTES + " bytes in UTF-8, and has " + length);
        }
        final Matcher invisible = INVISIBLE.matcher(label);
        if (invisible.find())
        {
            throw ApiErrors.invalid("label", String.format(
                "must have no control or format character, and has U+%04X", label.codePointAt(invisible.start())));
        }
        if (skeleton(label).isEmpty())
        {
            throw ApiErrors.invalid("label", "must have a letter or a digit, not only '" + label + "'");
        }
        return label;
    }

    /**
     * Normalises a label for comparison. Labels that differ only in case, accents, spaces or punctuation count as the
     * same person.
     */
    private static String skeleton(final String label)
    {
        return DECORATION.matcher(Normalizer.normalize(label, Normalizer.Form.NFKD)).replaceAll("")
            .toLowerCase(Locale.ROOT);
    }

    /** Writes the labels of an approval's requester and of the key that waits, and a warning if either is in doubt. */
    void write(final JsonWriter json, final ApprovalView approval)
    {
        final List<String> warnings = new ArrayList<>();
        if (waitingKeys.contains(approval.requestedBy()))
        {
            warnings.add("the requester's key is not approved, and counts as its issuer");
        }
        write(json, "requestedByLabel", approval.requestedBy(), warnings);
        if (ApprovalKind.KEY == approval.kind())
        {
            write(json, "keyLabel", approval.reason(), warnings);
        }
        if (!warnings.isEmpty())
        {
            json.field("warning", String.join("; ", warnings));
        }
    }

    private void write(final JsonWriter json, final String field, final String name, final List<String> warnings)
    {
        final String label = byName.get(name);
        if (null != label)
        {
            json.field(field, label);
            final int count = counts.get(skeleton(label));
            if (count > 1)
            {
                warnings.add(count + " keys have a label like " + label);
            }
        }
    }
}
