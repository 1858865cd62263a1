package dev.roster.server.config.nacos;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.transfer.DocumentFile;
import dev.roster.server.config.transfer.NacosName;
import dev.roster.server.security.AccessScope;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What Dubbo's providers and consumers publish about themselves. It shares its groups with routing rules, so no grant
 * on a prefix of item names could cover it alone.
 */
final class DubboMetadata {
    /** No item can have this name, so a grant on it gives nothing else. */
    private static final String GRANT = "dubbo:metadata";

    /** Interface, version, group, side and application. The ids of rules end in their kind. */
    private static final Pattern DEFINITION = Pattern
            .compile("[^:]+:[^:]*:[^:]*:(provider|consumer):(?!.*\\.(\\w+-router|configurators)$)[^:]+");

    /** The group of an application's list of interfaces, with {@code metadata-type=remote}. */
    private static final Pattern REVISION = Pattern.compile("[0-9a-f]{32}");
    private static final Pattern APPLICATIONS = Pattern.compile("[\\w.,-]+");

    private DubboMetadata() {}

    static AccessScope scope(NamespaceName namespace) {
        return AccessScope.of(AccessScope.Kind.ITEMS, namespace, GRANT);
    }

    /** @param content null for a removal */
    static boolean matches(NacosName name, @Nullable String content) {
        if (DEFINITION.matcher(name.dataId()).matches()) {
            return true;
        }
        return DocumentFile.of(name.dataId()).isEmpty() && (name.group().equals("mapping")
                ? content != null && APPLICATIONS.matcher(content).matches()
                : REVISION.matcher(name.group()).matches());
    }
}
