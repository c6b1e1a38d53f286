package io.lockstep.market;

import io.lockstep.testing.Await;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

import java.io.File;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A page in headless Chromium. Every lookup waits for its element. */
final class Browser implements AutoCloseable
{
    private static final String HOW_TO_INSTALL =
        "skipped: the trading page is tested in Chromium, which is not here: apt-get install chromium chromium-driver";

    /** It warns that it does not know the newest Chromium. What is done here needs no more than the driver. */
    private static final Logger LOGGER = Logger.getLogger("org.openqa.selenium");

    private final ChromeDriver driver;

    Browser(final URI page)
    {
        final Optional<File> chromium = program("chromium");
        final Optional<File> chromeDriver = program("chromedriver");
        if (chromium.isEmpty() || chromeDriver.isEmpty())
        {
            System.out.println(HOW_TO_INSTALL);
        }
        assumeTrue(chromium.isPresent() && chromeDriver.isPresent(), HOW_TO_INSTALL);
        LOGGER.setLevel(Level.SEVERE);
        final ChromeOptions options = new ChromeOptions();
        options.setBinary(chromium.get());
        options.addArguments(
            "--headless", "--disable-gpu", "--disable-quic", "--disable-dev-shm-usage", "--no-first-run",
            "--disable-background-networking", "--disable-component-update", "--disable-sync");
        if ("root".equals(System.getProperty("user.name")))
        {
            // Chromium does not start for root otherwise.
            options.addArguments("--no-sandbox");
        }
        final LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        options.setCapability("goog:loggingPrefs", logs);
        driver = new ChromeDriver(
            new ChromeDriverService.Builder().usingDriverExecutable(chromeDriver.get()).build(), options);
        driver.manage().timeouts().scriptTimeout(Duration.ofSeconds(60));
        driver.manage().window().setSize(new Dimension(1440, 900));
        driver.get(page.toString());
    }

    private static Optional<File> program(final String name)
    {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
            .map((folder) -> Path.of(folder, name))
            .filter(Files::isExecutable)
            .map(Path::toFile)
            .findFirst();
    }

    /** In one step, because the page may draw it again at any time. Null when there is none. */
    private String textNow(final String selector)
    {
        return (String)driver.executeScript("""
            const found = document.querySelector(arguments[0]);
            return found && (found.checkVisibility() ? found.innerText.replace(/\\s+/g, ' ').trim() : '');
            """, selector);
    }

    String awaitText(final String selector, final Predicate<String> condition)
    {
        final String[] text = new String[1];
        Await.until(() -> selector + " is " + text[0] + "; the page says " + textNow("body"), () ->
        {
            text[0] = textNow(selector);
            return null != text[0] && condition.test(text[0]);
        });
        return text[0];
    }

    void awaitText(final String selector, final String text)
    {
        awaitText(selector, text::equals);
    }

    void open(final URI page)
    {
        driver.get(page.toString());
    }

    void click(final String selector)
    {
        driver.findElement(By.cssSelector(selector)).click();
    }

    /** In place of what was there. */
    void type(final String selector, final String text)
    {
        final WebElement field = driver.findElement(By.cssSelector(selector));
        field.clear();
        field.sendKeys(text);
    }

    void choose(final String selector, final String value)
    {
        click(selector + " option[value='" + value + "']");
    }

    String value(final String selector)
    {
        return driver.findElement(By.cssSelector(selector)).getDomProperty("value");
    }

    /** Run a script that calls its last argument with the answer. */
    Map<?, ?> run(final String script, final Object... arguments)
    {
        return (Map<?, ?>)driver.executeAsyncScript(script, arguments);
    }

    /** What the browser complained of, policy violations and thrown errors among it. */
    List<String> problems()
    {
        return StreamSupport.stream(driver.manage().logs().get(LogType.BROWSER).spliterator(), false)
            .filter((entry) -> entry.getLevel().intValue() >= Level.SEVERE.intValue())
            .map((entry) -> entry.getMessage())
            .toList();
    }

    @Override
    public void close()
    {
        driver.quit();
    }
}
