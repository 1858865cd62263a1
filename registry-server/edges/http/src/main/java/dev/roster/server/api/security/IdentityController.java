package dev.roster.server.api.security;

import dev.roster.api.security.Identity;
import dev.roster.api.security.Permissions;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grants;
import dev.roster.server.security.Role;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Returns the caller's authenticated identity and rights. */
@RestController
final class IdentityController {
    private final Grants grants;

    IdentityController(Grants grants) {
        this.grants = grants;
    }

    @GetMapping("/api/v1/identity/permissions")
    @RequiresRole(Role.NONE)
    Permissions permissions(Caller caller, ReadOptions options) {
        return new PermissionReport(caller, grants.names(caller)).of(identity(caller, options),
                grants.isLimited(caller));
    }

    /** Accepts and ignores the read options that clients send with every read: the caller is already known. */
    @GetMapping("/api/v1/identity")
    @RequiresRole(Role.NONE)
    Identity identity(Caller caller, ReadOptions options) {
        return new Identity(caller.name(), WireSecurity.role(caller.rights().highest()),
                WireGrants.orNull(caller.rights().inAllNamespaces()),
                WireGrants.byNamespace(caller.rights().all()), caller.secrets().everywhere(),
                WireSecurity.names(caller.secrets()));
    }
}
