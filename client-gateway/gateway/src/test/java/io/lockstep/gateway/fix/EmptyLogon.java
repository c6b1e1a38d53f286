package io.lockstep.gateway.fix;

/** The Logon of a stubbed session. */
public final class EmptyLogon
{
    public static final FixMessage MESSAGE = new FixMessage();

    private EmptyLogon()
    {
    }
}
