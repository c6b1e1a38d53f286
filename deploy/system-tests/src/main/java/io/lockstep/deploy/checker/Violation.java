package io.lockstep.deploy.checker;

import java.util.List;
import java.util.stream.Collectors;

/** A violated guarantee, with the requests, responses and events that prove the violation. */
record Violation(Rule rule, String subject, List<String> evidence)
{
    enum Rule
    {
        REJECT_HAD_EFFECT("a rejected request had an effect"),
        COPIES_DISAGREE("one copy of a request was rejected and another succeeded"),
        APPLIED_TWICE("a request was applied twice"),
        SUCCESS_WITHOUT_EFFECT("a success had no effect"),
        EFFECT_WITHOUT_REQUEST("an effect belongs to no request"),
        REPEAT_NOT_MARKED("a repeated request is not marked as a duplicate"),
        WRONG_DESCRIPTION("a success response does not match its effect"),
        WRONG_READ("a read is stale, or shows a state that never existed"),
        REVOKED_KEY_ACCEPTED("a gateway accepted a revoked key"),
        VALID_KEY_REJECTED("a gateway rejected a valid key"),
        WRONG_BOOK("a reader of the feed had a book or a trade that the events lack"),
        BOOK_BEHIND("a reader of the feed saw no trade, or never caught up"),
        MISSING_REPORT("an unbroken stream lacks a report"),
        NOT_FINAL("the last report of a closed order is not final"),
        QUANTITY_CHANGES("the reports of an order have different quantities"),
        WRONG_MESSAGE("a stream message is wrong, repeated or out of order");

        private final String text;

        Rule(final String text)
        {
            this.text = text;
        }

        /** Returns true for a rule on stream messages, and false for a rule on responses or on the feed. */
        boolean isAboutStream()
        {
            return compareTo(MISSING_REPORT) >= 0;
        }

        @Override
        public String toString()
        {
            return text;
        }
    }

    @Override
    public String toString()
    {
        return rule + ": " + subject + evidence.stream().map((line) -> "\n    " + line).collect(Collectors.joining());
    }
}
