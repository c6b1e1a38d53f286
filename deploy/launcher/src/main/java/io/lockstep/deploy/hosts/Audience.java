package io.lockstep.deploy.hosts;

import java.util.Locale;

/** Machines outside the cluster that the firewall admits. Each kind is named by an option of {@code cluster init}. */
public enum Audience
{
    OPERATOR, SBE_CLIENT, CONSUMER, MONITOR, CLIENT;

    /** The option's name without its dashes, and the key in the description. */
    public String word()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
