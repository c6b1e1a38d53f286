package io.lockstep.deploy.pack;

import io.lockstep.deploy.pack.Library.Licence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.HexFormat;
import io.lockstep.util.Digests;
import org.cyclonedx.Version;
import org.cyclonedx.exception.GeneratorException;
import org.cyclonedx.generators.BomGeneratorFactory;
import org.cyclonedx.model.Bom;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.Hash;
import org.cyclonedx.model.License;
import org.cyclonedx.model.LicenseChoice;
import org.cyclonedx.model.Metadata;

/** Writes a CycloneDX software bill of materials (SBOM) that lists every jar in the package. Stateless. */
final class BillOfMaterials
{
    private BillOfMaterials()
    {
    }

    static void write(
        final Collection<Library> libraries, final String version, final Instant time, final Path file)
        throws IOException
    {
        final Metadata metadata = new Metadata();
        metadata.setTimestamp(Date.from(time));
        metadata.setComponent(component(Component.Type.APPLICATION, "io.lockstep", "lockstep", version));
        final Bom bom = new Bom();
        bom.setMetadata(metadata);
        for (final Library library : libraries)
        {
            bom.addComponent(componentOf(library));
        }
        try
        {
            Files.writeString(file, BomGeneratorFactory.createJson(Version.VERSION_16, bom).toJsonString());
        }
        catch (final GeneratorException ex)
        {
            throw new IOException("the bill of materials cannot be written: " + ex.getMessage(), ex);
        }
    }

    private static Component componentOf(final Library library) throws IOException
    {
        final Component component =
            component(Component.Type.LIBRARY, library.group(), library.artifact(), library.version());
        // Reference by file name: an artifact may have several jars, such as one with native code.
        component.setBomRef(library.name());
        component.addHash(new Hash(Hash.Algorithm.SHA_256, sha256(library.jar())));
        final LicenseChoice licences = new LicenseChoice();
        for (final Licence licence : library.licences())
        {
            final License named = new License();
            final String id = LicenceWriter.idOf(licence);
            if (id.isEmpty())
            {
                named.setName(licence.name());
            }
            else
            {
                named.setId(id);
            }
            licences.addLicense(named);
        }
        if (!library.licences().isEmpty())
        {
            component.setLicenses(licences);
        }
        return component;
    }

    private static Component component(
        final Component.Type type, final String group, final String name, final String version)
    {
        final Component component = new Component();
        component.setType(type);
        component.setGroup(group);
        component.setName(name);
        component.setVersion(version);
        component.setPurl("pkg:maven/" + group + "/" + name + "@" + version);
        return component;
    }

    private static String sha256(final Path file) throws IOException
    {
        return HexFormat.of().formatHex(Digests.sha256().digest(Files.readAllBytes(file)));
    }
}
