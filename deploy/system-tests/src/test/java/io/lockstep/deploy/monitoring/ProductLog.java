package io.lockstep.deploy.monitoring;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.joran.spi.JoranException;
import io.lockstep.logging.RepeatCountingAppender;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Lines as a process of the product writes them, with its own logback.xml. */
final class ProductLog extends AppenderBase<ILoggingEvent>
{
    private final List<String> lines = new ArrayList<>();
    private final Logger logger;
    private final Encoder<ILoggingEvent> encoder;

    ProductLog(final Path logback) throws JoranException
    {
        final LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        final JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(logback.toFile());
        logger = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        final RepeatCountingAppender counted = (RepeatCountingAppender)logger.getAppender("counted");
        final AsyncAppender async = (AsyncAppender)counted.getAppender("async");
        encoder = ((ConsoleAppender<ILoggingEvent>)async.iteratorForAppenders().next()).getEncoder();
        logger.detachAppender(counted);
        counted.stop();
        setContext(context);
        start();
        logger.addAppender(this);
    }

    org.slf4j.Logger logger()
    {
        return logger;
    }

    List<String> lines()
    {
        return lines;
    }

    @Override
    protected void append(final ILoggingEvent event)
    {
        lines.add(new String(encoder.encode(event), StandardCharsets.UTF_8).stripTrailing());
    }
}
