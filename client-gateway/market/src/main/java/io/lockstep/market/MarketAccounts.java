package io.lockstep.market;

import java.util.List;

/** The accounts of the live market. The house accounts' ids are far from those that users choose. */
final class MarketAccounts
{
    /** Quotes both sides of every book. */
    static final long MAKER = 900_001;
    /** Take the maker's quotes. */
    static final List<Long> TAKERS = List.of(900_002L, 900_003L);
    /** The market's own accounts: the maker and the takers. */
    static final List<Long> HOUSE = List.of(MAKER, TAKERS.get(0), TAKERS.get(1));
    /** Funded accounts for users who test their programs. */
    static final List<Person> PEOPLE = List.of(new Person("alice", 1001), new Person("bob", 1002));

    private MarketAccounts()
    {
    }

    /** A test user. The API key's file is named after {@code name}. */
    record Person(String name, long accountId)
    {
    }
}
