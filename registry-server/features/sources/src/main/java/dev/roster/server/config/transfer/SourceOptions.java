package dev.roster.server.config.transfer;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.format.DocumentFormat;
import java.nio.charset.Charset;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The caller's options for reading an archive. Missing ones are detected and reported; if detection is impossible, the
 * error asks for them.
 *
 * @param source the exporting product, null to detect it
 * @param format the fallback format for documents whose name and manifest give none
 * @param encoding the fallback encoding for unmarked texts and names that are not UTF-8
 * @param keepExtensions whether the extension of a file stays part of the item's name
 * @param keepFolder whether a single enclosing folder is part of the names, null to detect it
 * @param environment which environment of an Apollo export to take, null if it has only one
 * @param prefix the key prefix to import from a Consul export, without slashes at either end
 * @param dataKey the last segment of Consul keys that hold documents, null to assume {@value #DEFAULT_DATA_KEY}
 * @param searchPaths the search paths of a Spring Cloud Config tree, null to take folders as they are
 * @param label which label of such a tree to take, null if it has no folders for labels
 * @param location where the files come from
 */
public record SourceOptions(@Nullable ImportSource source, @Nullable DocumentFormat format, @Nullable Charset encoding,
        boolean keepExtensions, @Nullable Boolean keepFolder, @Nullable String environment, String prefix,
        @Nullable String dataKey, @Nullable SearchPaths searchPaths, @Nullable String label, FileLocation location) {

    /** Where Spring Cloud Consul looks by default. */
    public static final String DEFAULT_PREFIX = "config";

    /** What Spring Cloud Consul looks for by default. */
    static final String DEFAULT_DATA_KEY = "data";

    public static final SourceOptions DEFAULT = new SourceOptions(null, null, null, false, null, null, DEFAULT_PREFIX,
            null, null, null, FileLocation.UNKNOWN);

    private static final Pattern ENVIRONMENT = Pattern.compile("[A-Za-z0-9_-]{1,64}");
    private static final Pattern DATA_KEY = Pattern.compile("[^/\\p{Cntrl}]{1,128}");
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9._-]{1,128}(/[A-Za-z0-9._-]{1,128}){0,7}");
    private static final int MAX_PREFIX_CHARACTERS = 512;

    /** Rejects invalid options with {@link InvalidArgumentException}. */
    public SourceOptions {
        if (environment != null && !ENVIRONMENT.matcher(environment).matches()) {
            throw new InvalidArgumentException("environment", environment, "the name of an environment, such as PRO");
        }
        if (prefix.length() > MAX_PREFIX_CHARACTERS || prefix.startsWith("/") || prefix.endsWith("/")) {
            throw new InvalidArgumentException("prefix", prefix,
                    "at most " + MAX_PREFIX_CHARACTERS + " characters, without slashes at either end");
        }
        if (dataKey != null && !DATA_KEY.matcher(dataKey).matches()) {
            throw new InvalidArgumentException("dataKey", dataKey, "1 to 128 characters without slashes, such as data");
        }
        if (label != null && !LABEL.matcher(label).matches()) {
            throw new InvalidArgumentException("label", label, "the name of a label's folder, such as main");
        }
        if (label == null && searchPaths != null && searchPaths.needLabel()) {
            throw new InvalidArgumentException("label", null, "which {label} of searchPaths to take, such as main");
        }
    }

    public SourceOptions with(ImportSource from) {
        return new SourceOptions(from, format, encoding, keepExtensions, keepFolder, environment, prefix, dataKey,
                searchPaths, label, location);
    }

    public SourceOptions with(FileLocation where) {
        return new SourceOptions(source, format, encoding, keepExtensions, keepFolder, environment, prefix, dataKey,
                searchPaths, label, where);
    }

    /** The product that an archive was exported from. */
    public enum ImportSource {
        /** Roster itself: a zip with {@code .roster.yml}. */
        ROSTER,
        /**
         * Nacos 1 and 2: a zip with {@code .meta.yml} or {@code .metadata.yml}, and a folder for each group; or with
         * nothing but such folders, one of them {@code DEFAULT_GROUP}.
         */
        NACOS,
        /** Apollo: a zip of files {@code appId+cluster+namespace}. */
        APOLLO,
        /** Consul: the JSON of {@code consul kv export}, not packed. */
        CONSUL,
        /** A folder of documents, such as a Git working tree that Spring Cloud Config serves, as a zip. */
        FILES
    }
}
