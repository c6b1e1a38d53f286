package io.lockstep.sbe;

import io.lockstep.sbe.common.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import uk.co.real_logic.sbe.SbeTool;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Generates the C++ codecs as the manual says, compiles them, and compares their bytes with Java's. */
@Tag("system")
@Timeout(600)
class CppCodecsTest
{
    private static final long SEED = Long.getLong("lockstep.seed", 1);
    private static final List<String> PROTOCOLS = List.of("client", "event", "feed");
    private static final int BUFFER_LENGTH = 4_096;
    private static final HexFormat HEX = HexFormat.of();
    private static final String PRELUDE = """
        #include <cstdio>
        template<typename Message> void print(const char *name, const Message &message)
        {
            std::printf("%s ", name);
            for (std::size_t i = 0; i < message.sbePosition(); i++)
            {
                std::printf("%02x", static_cast<unsigned char>(message.buffer()[i]));
            }
            std::printf("\\n");
        }
        """;

    @TempDir
    private static Path dir;

    @BeforeAll
    @Timeout(600)
    static void generate() throws IOException, InterruptedException
    {
        final String probe = "echo '#include <openssl/core_names.h>' | g++ -fsyntax-only -x c++ -";
        assumeTrue(0 == new ProcessBuilder("sh", "-c", probe).start().waitFor(), "needs g++ and OpenSSL 3");
        final String jar = "sbe-tool-" + SbeManual.find("sbe-all:(\\S+)") + ".jar";
        assertTrue(System.getProperty("java.class.path").contains(jar), "the manual names " + jar);

        final List<String> command =
            new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(List.of(SbeManual.find("(?ms)^java (.*?) -jar target/sbe-all").split("[\\s\\\\]+")));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), SbeTool.class.getName()));
        PROTOCOLS.forEach((protocol) -> command.add(source("main/resources/" + protocol + "-protocol.xml")));
        run(command);
    }

    @Test
    void shouldComputeTheVectorsOfTheManual() throws IOException, InterruptedException
    {
        final List<String> expected = new ArrayList<>();
        for (final String name : List.of("response", "session key", "command", "message", "plain"))
        {
            expected.add(name + ' ' + hexOf(name));
        }
        final String program = compile(source("test/cpp/vectors.cpp"), "-Wall", "-Werror", "-lcrypto");

        assertEquals(expected, run(List.of(program, hexOf("secret"), hexOf("challenge"), hexOf("nonce"))));
    }

    @Test
    void shouldEncodeEveryMessageAsJavaDoes() throws IOException, InterruptedException, ReflectiveOperationException
    {
        final List<String> names =
            RoundTripTest.messages().filter((name) -> PROTOCOLS.contains(name.split("\\.")[3])).toList();
        assertTrue(names.size() > 90, "messages: " + names);
        final StringBuilder includes = new StringBuilder();
        final StringBuilder body = new StringBuilder();
        final List<String> expected = new ArrayList<>();
        for (final String name : names)
        {
            final MessageEncoderFlyweight encoder =
                (MessageEncoderFlyweight)Class.forName(name + "Encoder").getConstructor().newInstance();
            final byte[] bytes = new byte[BUFFER_LENGTH];
            final Map<String, Object> values =
                new MessageSample(SEED).encode(encoder, new UnsafeBuffer(bytes), new MessageHeaderEncoder());
            expected.add(name + ' ' + HEX.formatHex(bytes, 0, encoder.limit()));

            final String packageName = encoder.getClass().getPackageName();
            final String type = name.substring(packageName.length() + 1);
            includes.append("#include \"%s/%s.h\"%n".formatted(packageName.replace('.', '_'), type));
            body.append("{ using namespace %s; char b[%d] = {}; %s m; m.wrapAndApplyHeader(b, 0, sizeof b);%n"
                .formatted(packageName.replace(".", "::"), BUFFER_LENGTH, type));
            body.append(setters(encoder.getClass(), values)).append("print(\"%s\", m); }%n".formatted(name));
        }
        final Path file = Files.writeString(dir.resolve("all.cpp"), includes + PRELUDE + "int main() {\n" + body + '}');

        assertIterableEquals(expected, run(List.of(compile(file.toString(), "-w"))), "seed " + SEED);
    }

    /** The C++ statements that write a sample's values into the message {@code m}. */
    private static String setters(final Class<?> encoder, final Map<String, Object> values)
    {
        final StringBuilder code = new StringBuilder();
        for (final Method count : MessageSample.groupCounts(encoder))
        {
            code.append("{ auto &g = m.%s(%d);%n".formatted(count.getName(), MessageSample.GROUP_ENTRIES));
            for (int i = 0; i < MessageSample.GROUP_ENTRIES; i++)
            {
                final String prefix = count.getName() + i + '.';
                code.append("g.next();\n");
                for (final String path : values.keySet().stream().filter((key) -> key.startsWith(prefix)).toList())
                {
                    code.append(setter("g.", path.substring(prefix.length()), values.remove(path)));
                }
            }
            code.append("}\n");
        }
        values.forEach((path, value) -> code.append(setter("m.", path, value)));
        return code.toString();
    }

    private static String setter(final String target, final String path, final Object value)
    {
        final int name = path.lastIndexOf('.') + 1;
        final String owner = target + path.substring(0, name).replace(".", "().");
        if (value instanceof String text)
        {
            return "%sput%S%s(std::string(\"%s\"));%n"
                .formatted(owner, path.charAt(name), path.substring(name + 1), text);
        }
        final String literal = value instanceof Number number ? "0x%xULL".formatted(number.longValue()) :
            value instanceof Enum<?> ? value.getClass().getSimpleName() + "::" + value : value.toString();
        return "%s%s(%s);%n".formatted(owner, path.substring(name), literal);
    }

    private static String hexOf(final String vector) throws IOException
    {
        return HEX.formatHex(SbeManual.vector(vector));
    }

    private static String source(final String path)
    {
        return Path.of("src", path).toAbsolutePath().toString();
    }

    /** Returns the program. */
    private static String compile(final String source, final String... options) throws IOException, InterruptedException
    {
        final String program = dir.resolve(Path.of(source).getFileName() + ".out").toString();
        run(Stream.concat(
            Stream.of("g++", "-std=c++17", "-I", "target/codecs", "-o", program, source), Stream.of(options)).toList());
        return program;
    }

    private static List<String> run(final List<String> command) throws IOException, InterruptedException
    {
        final Process process = new ProcessBuilder(command).directory(dir.toFile()).redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), () -> command.get(0) + ": " + output);
        return output.lines().toList();
    }
}
