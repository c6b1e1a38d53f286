package io.lockstep.gateway.fix;

/** A dialect of FIX 4.4. The TargetCompID of the Logon selects it. */
public enum FixProfile
{
    /** Binance's spot FIX API. */
    BINANCE("SPOT", "/fix/binance.xml"),
    /** Plain FIX 4.4, for clients that use the standard dictionary. */
    PLAIN("LOCKSTEP", "/fix/fix44.xml");

    private final String compId;
    private final String dictionaryPath;

    FixProfile(final String compId, final String dictionaryPath)
    {
        this.compId = compId;
        this.dictionaryPath = dictionaryPath;
    }

    /** The gateway's CompID. */
    public String compId()
    {
        return compId;
    }

    /** Both the resource and the HTTP route of the dictionary. */
    public String dictionaryPath()
    {
        return dictionaryPath;
    }
}
