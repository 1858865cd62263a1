package dev.roster.server.config.transfer;

import dev.roster.internal.DecodedText;
import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import dev.roster.server.config.transfer.SourceOptions.ImportSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Detects an archive's format and delegates to the matching reader. */
final class ArchiveReader {
    private static final String EXPECTED = "a zip file, or the JSON of consul kv export";

    /** An export of Consul has objects with these fields. Any other list is a document, such as rules for rate limits. */
    private static final Pattern CONSUL = Pattern
            .compile("\\s*\\[\\s*\\{(?=[^{}]*\"key\"\\s*:)(?=[^{}]*\"value\"\\s*:)");

    /** Magic numbers of other archive formats that users mistake for zip. */
    private static final Map<String, String> OTHERS = Map.of("\u001F\u008B", "gzip", "7z\u00BC\u00AF", "7-Zip",
            "Rar!", "RAR", "\u00FD7zXZ", "xz", "BZh", "bzip2", "(\u00B5/\u00FD", "Zstandard");

    /**
     * The result of reading an archive.
     *
     * @param source what it was read as
     * @param recognizedBy how the format was detected
     * @param outerFolder the folder around everything, which was left out; null if there is none
     * @param findings what was found
     */
    record Reading(ImportSource source, String recognizedBy, @Nullable String outerFolder, Findings findings) {}

    private record Recognized(ImportSource source, String by) {}

    private ArchiveReader() {}

    /**
     * Reads an archive completely.
     *
     * @throws UnusableArchiveException if it cannot be read, or needs an option from the caller
     */
    static Reading read(byte[] archive, ImportOptions options, Destination destination) {
        if (archive.length > ImportLimits.MAX_ARCHIVE_BYTES) {
            throw new UnusableArchiveException("", "has more than " + ImportLimits.MAX_ARCHIVE_BYTES + " bytes",
                    "at most as many");
        }
        SourceOptions said = options.archive();
        Findings findings = new Findings(options.comment(), said.encoding());
        if (archive.length < 2 || archive[0] != 'P' || archive[1] != 'K') {
            return readText(archive, said, findings, destination);
        }
        if (said.location().file() != null) {
            // Where an archive lies says nothing about its files.
            said = said.with(FileLocation.UNKNOWN);
        }
        ZipArchive.Listing listing = ZipArchive.read(archive, said.encoding());
        List<ArchiveEntry> entries = content(listing.entries(), findings);
        String outer = OuterFolder.find(entries, listing.comment(), said, destination);
        List<ArchiveEntry> inside = outer == null
                ? entries
                : entries.stream().map(entry -> entry.outOf(outer)).toList();
        Recognized recognized = said.source() == null
                ? recognize(inside)
                : new Recognized(said.source(), "what the caller said");
        reader(recognized.source, destination).read(inside, said, findings);
        findings.sortRest(listing.entries());
        return new Reading(recognized.source, recognized.by, outer, findings);
    }

    /** Filters out files added by the operating system, and entries with errors. */
    private static List<ArchiveEntry> content(List<ArchiveEntry> all, Findings findings) {
        List<ArchiveEntry> entries = new ArrayList<>(all.size());
        for (ArchiveEntry entry : all) {
            String added = AddedFile.reason(entry.place());
            ImportError flaw = entry.flaw();
            if (added != null) {
                findings.ignore(entry.place(), added);
            } else if (flaw != null) {
                findings.addFlaw(entry.place(), null, flaw);
            } else {
                entries.add(entry);
            }
        }
        return entries;
    }

    private static Reading readText(byte[] archive, SourceOptions said, Findings findings, Destination destination) {
        String begin = new String(archive, 0, Math.min(archive.length, 8), StandardCharsets.ISO_8859_1);
        OTHERS.forEach((mark, name) -> {
            if (begin.startsWith(mark)) {
                throw new UnusableArchiveException("", "is a file of " + name, EXPECTED);
            }
        });
        String file = said.location().file();
        if (file != null && (said.source() == null
                ? JoinedFiles.isSpringFile(file) || !isOfConsul(archive, said)
                : said.source() == ImportSource.FILES)) {
            return readFile(file, archive, said, findings, destination);
        }
        if (said.source() != null && said.source() != ImportSource.CONSUL) {
            throw new UnusableArchiveException("", "is not a zip file", "a zip file, as the source "
                    + said.source().name().toLowerCase(Locale.ROOT) + " was specified");
        }
        DecodedText text;
        try {
            text = ArchiveEntry.decode(archive, said.encoding());
        } catch (MalformedEntryException e) {
            throw new UnusableArchiveException("", said.source() == null ? "is not a zip file" : e.flaw().problem(),
                    said.source() == null ? EXPECTED : e.flaw().expected());
        }
        if (said.source() == null
                && text.text().chars().filter(c -> !Character.isWhitespace(c)).findFirst().orElse(0) != '[') {
            throw new UnusableArchiveException("", "is not a zip file",
                    EXPECTED + "; a single document needs its name in the parameter file");
        }
        ConsulReader.read(text.text(), said, findings);
        return new Reading(ImportSource.CONSUL, said.source() == null
                ? "a list in JSON, in " + text.charset().name()
                : "what the caller said", null, findings);
    }

    private static boolean isOfConsul(byte[] file, SourceOptions said) {
        try {
            return CONSUL.matcher(ArchiveEntry.decode(file, said.encoding()).text()).lookingAt();
        } catch (MalformedEntryException e) {
            // Reported when it is read as a document.
            return false;
        }
    }

    private static Reading readFile(String name, byte[] bytes, SourceOptions said, Findings findings,
            Destination destination) {
        new FilesReader(destination).read(List.of(new ArchiveEntry(name, most -> {
            if (bytes.length > most) {
                throw new MalformedEntryException(
                        ImportError.of("has more than " + most + " bytes", "at most as many"));
            }
            return bytes;
        })), said.with(said.location().ofOneFile()), findings);
        if (findings.candidates().isEmpty() && findings.malformed() == 0) {
            throw new UnusableArchiveException(name, "is skipped: " + findings.rest().getFirst().takenFor(),
                    "a document, " + EXPECTED);
        }
        return new Reading(ImportSource.FILES, "a single file", null, findings);
    }

    private static SourceReader reader(ImportSource source, Destination destination) {
        return switch (source) {
            case ROSTER -> new RosterReader();
            case NACOS -> new NacosReader();
            case APOLLO -> new ApolloReader();
            case FILES -> new FilesReader(destination);
            case CONSUL -> throw new UnusableArchiveException("", "is a zip file",
                    "the JSON of consul kv export, not packed, as the source consul was specified");
        };
    }

    private static Recognized recognize(List<ArchiveEntry> entries) {
        for (ArchiveEntry entry : entries) {
            switch (entry.path()) {
                case RosterReader.DESCRIPTION -> {
                    return new Recognized(ImportSource.ROSTER, "the file " + entry.path());
                }
                case NacosReader.DESCRIPTION, NacosReader.OLD_DESCRIPTION -> {
                    return new Recognized(ImportSource.NACOS, "the file " + entry.path());
                }
                default -> {
                }
            }
        }
        if (entries.stream().anyMatch(ApolloReader::isNamespace)) {
            return new Recognized(ImportSource.APOLLO, "files named appId+cluster+namespace");
        }
        return NacosReader.hasLayout(entries)
                ? new Recognized(ImportSource.NACOS, "folders named as groups of Nacos")
                : new Recognized(ImportSource.FILES, "no known export format");
    }

    /**
     * Files that operating systems add to folders and archives: settings of the macOS Finder and Windows Explorer, and
     * macOS file metadata ("AppleDouble": {@code ._name}, below {@code __MACOSX} in Finder zips).
     */
    static final class AddedFile {
        private static final Set<String> OF_MACOS = Set.of("__macosx", ".ds_store", ".appledouble", ".spotlight-v100",
                ".trashes", ".fseventsd", ".localized", "icon?");
        private static final Set<String> OF_WINDOWS = Set.of("thumbs.db", "ehthumbs.db", "desktop.ini", "$recycle.bin");

        private AddedFile() {}

        /** Returns why a file is ignored, null if it is real content. */
        static @Nullable String reason(String path) {
            for (String name : path.split("/", -1)) {
                String lower = name.toLowerCase(Locale.ROOT);
                if (lower.startsWith("._") || OF_MACOS.contains(lower)) {
                    return "added by macOS";
                }
                if (OF_WINDOWS.contains(lower)) {
                    return "added by Windows";
                }
            }
            return null;
        }
    }
}
