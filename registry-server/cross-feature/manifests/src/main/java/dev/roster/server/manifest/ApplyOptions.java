package dev.roster.server.manifest;

import dev.roster.api.manifest.ApplyRequest;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NameForm;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.Map;
import java.util.Objects;

/** A validated request, with its defaults. */
record ApplyOptions(Map<String, String> files, String set, boolean prune, boolean strict, boolean adopt,
        Map<String, String> secrets) {

    /** The set that the members apply from their own settings. */
    static final String DEPLOYMENT_SET = "deployment";
    private static final String DEFAULT_SET = "default";
    private static final NameForm SET = NameForm.ofLowerCase(".-", 63);
    /** Limit (Manifests): Files in one run. */
    private static final int MAX_FILES = 5000;

    static ApplyOptions of(Caller caller, ApplyRequest request) {
        Map<String, String> files = Objects.requireNonNullElse(request.files(), Map.of());
        InvalidArgumentException.checkRange("files", files.size(), 1, MAX_FILES);
        String set = Objects.requireNonNullElse(request.set(), DEFAULT_SET);
        if (!SET.accepts(set)) {
            throw new InvalidArgumentException("set", set, "1 to 63 lower-case letters, digits, dots and hyphens");
        }
        // Otherwise a global admin's next prune would delete the team's objects.
        if (set.equals(DEFAULT_SET) && !caller.may(Role.ADMIN, AccessScope.EVERYWHERE)) {
            throw new InvalidArgumentException("set", set,
                    "a name of your own, such as --set=my-team; the default set is for global admins");
        }
        boolean strict = Boolean.TRUE.equals(request.strict());
        return new ApplyOptions(files, set, strict || Boolean.TRUE.equals(request.prune()), strict,
                Boolean.TRUE.equals(request.adopt()), Objects.requireNonNullElse(request.secrets(), Map.of()));
    }

    @Override
    public String toString() {
        return "ApplyOptions[set=" + set + "]";
    }
}
