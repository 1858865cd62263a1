package dev.roster.server.api.security;

import dev.roster.api.Page;
import dev.roster.api.security.Group;
import dev.roster.api.security.GroupRequest;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.security.Caller;
import dev.roster.server.security.ExternalIdentity;
import dev.roster.server.security.Groups;
import dev.roster.server.security.Role;
import dev.roster.server.security.Slice;
import dev.roster.server.security.UserName;
import dev.roster.server.web.Audited;
import dev.roster.server.web.PageQuery;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Groups of users. */
@RestController
@RequestMapping("/api/v1/groups")
final class GroupController {
    private final Groups groups;
    private final ReadFence fence;

    GroupController(Groups groups, ReadFence fence) {
        this.groups = groups;
        this.fence = fence;
    }

    @GetMapping
    @RequiresRole(Role.ADMIN)
    Page<Group> list(Caller caller, PageQuery query, ReadOptions options, HttpServletResponse response) {
        fence.await(options.linearizable(), options.minRevision());
        Slice<dev.roster.server.security.Group> slice = groups.list(caller, query.limit(),
                WireSecurity.position(query));
        RevisionHeader.set(response, slice.revision());
        return WireSecurity.page(slice, GroupController::group);
    }

    @PutMapping("/{group}")
    @RequiresRole(Role.ADMIN)
    @Audited("group.put")
    Group put(Caller caller, @PathVariable("group") String group, @RequestBody GroupRequest request,
            HttpServletResponse response) {
        dev.roster.server.security.Group changed = groups.put(caller, new UserName(group),
                WireSecurity.role(request.role()), members(request.members()), request.revision(),
                WireSecurity.secrets(request.secrets(), request.secretNamespaces()));
        RevisionHeader.set(response, changed.revision());
        return group(changed);
    }

    @DeleteMapping("/{group}")
    @RequiresRole(Role.ADMIN)
    @Audited("group.delete")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(Caller caller, @PathVariable("group") String group, HttpServletResponse response) {
        RevisionHeader.set(response, groups.delete(caller, new UserName(group)));
    }

    private static @Nullable SortedSet<UserName> members(@Nullable List<String> names) {
        if (names == null) {
            return null;
        }
        SortedSet<UserName> members = new TreeSet<>();
        for (String name : names) {
            if (name != null && ExternalIdentity.isOfPerson(name)) {
                throw new InvalidArgumentException("members", name,
                        "local users; add an external user to the group at the identity provider");
            }
            members.add(new UserName(name == null ? "" : name));
        }
        return members;
    }

    private static Group group(dev.roster.server.security.Group group) {
        return new Group(group.name().value(), WireGrants.orNull(group.role()),
                group.members().stream().map(UserName::value).toList(), group.createdAt(), group.revision(),
                group.secrets().everywhere(), WireSecurity.names(group.secrets()));
    }
}
