package io.lockstep.settlement.sink;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;

/** Loads the configuration file named on the command line, for the bridge and its tools. */
public final class ConfigurationLoader
{
    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationLoader.class);
    private static final int EXIT_USAGE = 2;

    private ConfigurationLoader()
    {
    }

    /** Returns the configuration. Exits the process after --help or a usage error. */
    public static SettlementConfiguration load(final String name, final String purpose, final String[] args)
    {
        if (args.length == 1 && ("--help".equals(args[0]) || "-h".equals(args[0])))
        {
            System.out.println("Usage: " + name + " CONFIG.properties\n" + purpose + "\n\n" +
                "Keys of CONFIG.properties:\n\n" + SettlementConfiguration.KEYS.help());
            System.exit(0);
        }
        if (args.length != 1)
        {
            System.err.println("Usage: " + name + " CONFIG.properties (or --help)");
            System.exit(EXIT_USAGE);
        }
        try
        {
            final SettlementConfiguration configuration = SettlementConfiguration.load(Path.of(args[0]));
            configuration.warnings().forEach(LOG::warn);
            return configuration;
        }
        catch (final ConfigurationException ex)
        {
            System.err.println(ex.getMessage());
            System.exit(EXIT_USAGE);
            throw ex;
        }
    }
}
