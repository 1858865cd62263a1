package dev.roster.server.manifest;

import dev.roster.api.deletion.Deletion;
import dev.roster.api.security.Grant.Kind;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.manifest.SectionMapper.Desired;
import dev.roster.server.retirement.Retirements;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Application;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.Applications;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.Grantee;
import dev.roster.server.security.Grants;
import dev.roster.server.security.Group;
import dev.roster.server.security.Groups;
import dev.roster.server.security.OriginalName;
import dev.roster.server.security.Role;
import dev.roster.server.security.UserName;
import dev.roster.server.security.Users;
import io.grpc.Context;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sections that control access. */
final class AccessMappers {

    private AccessMappers() {}

    private static String everywhere(Role role) {
        return role == Role.NONE ? "" : role.label() + " in all namespaces";
    }

    /** Only makes sure that a user exists, so that groups and grants can be applied to an empty server. */
    record UserMapper(Users users) implements SectionMapper {

        @Override
        public Optional<Object> find(Caller caller, ObjectId id) {
            return users.find(caller, new UserName(id.name())).map(_ -> Map.of());
        }

        @Override
        public Desired read(Caller caller, ObjectId id, YamlValue value, Context context) {
            UserName name = new UserName(id.name());
            return new Desired(Map.of(),
                    () -> users.add(caller, new OriginalName(name.value()), null, Users.PasswordRule.STRONG));
        }

        @Override
        public void delete(Caller caller, ObjectId id) {
            throw new IllegalStateException("users belong to no set");
        }

        @Override
        public Optional<String> accessTo(Set<String> namespaces, Caller caller, ObjectId id) {
            return users.find(caller, new UserName(id.name())).map(user -> {
                boolean secrets = namespaces.stream().map(NamespaceName::new).anyMatch(user.secrets()::includes);
                return Stream.of(everywhere(user.role()), secrets ? "reads secrets" : "")
                        .filter(right -> !right.isEmpty()).collect(Collectors.joining(", "));
            }).filter(rights -> !rights.isEmpty());
        }
    }

    record GroupMapper(Groups groups) implements SectionMapper {

        @Override
        public Optional<Object> find(Caller caller, ObjectId id) {
            return groups.find(caller, new UserName(id.name()))
                    .map(one -> form(one.group().role(), one.group().members()));
        }

        @Override
        public Desired read(Caller caller, ObjectId id, YamlValue value, Context context) {
            value.allowOnly("role", "members");
            UserName name = new UserName(id.name());
            Role role = value.get("role", field -> field.choice(Role.class), Role.NONE);
            SortedSet<UserName> members = new TreeSet<>();
            for (YamlValue member : value.get("members", YamlValue::items, List.<YamlValue>of())) {
                members.add(member.validated(() -> new UserName(member.text())));
                context.requireExisting(new ObjectId(Section.USERS, "", member.text()), member);
            }
            InvalidArgumentException.checkRange("members", members.size(), 0, Groups.MAX_MEMBERS);
            return new Desired(form(role, members), () -> groups.put(caller, name, role, members));
        }

        @Override
        public void delete(Caller caller, ObjectId id) {
            groups.delete(caller, new UserName(id.name()));
        }

        @Override
        public Optional<String> accessTo(Set<String> namespaces, Caller caller, ObjectId id) {
            Predicate<Group> readsSecrets = group -> namespaces.stream().map(NamespaceName::new)
                    .anyMatch(group.secrets()::includes);
            return groups.find(caller, new UserName(id.name()))
                    .filter(one -> one.group().role() != Role.NONE || readsSecrets.test(one.group())
                            || one.granted().stream().anyMatch(grant -> namespaces.contains(grant.namespace().value())))
                    .map(one -> (one.group().role() == Role.NONE ? "its grants" : everywhere(one.group().role()))
                            + (readsSecrets.test(one.group()) ? " and reading secrets" : "") + " for the members "
                            + one.group().members().stream().map(UserName::value).toList());
        }

        private static Object form(Role role, SortedSet<UserName> members) {
            return new ExportedForm().with("role", role, Role.NONE)
                    .with("members", members.stream().map(UserName::value).toList(), List.of()).build();
        }
    }

    record ApplicationMapper(Applications applications, Retirements retirements) implements SectionMapper {

        @Override
        public Optional<Object> find(Caller caller, ObjectId id) {
            return applications.find(caller, name(id)).map(ApplicationMapper::form);
        }

        @Override
        public Desired read(Caller caller, ObjectId id, YamlValue value, Context context) {
            value.allowOnly("profiles", "pipeline");
            Application wanted = new Application(name(id), value.get("profiles", YamlValue::texts, List.of()),
                    value.get("pipeline", YamlValue::flag, false), caller.name(), Instant.EPOCH, 0);
            retirements.checkName(wanted.name()).ifPresent(context::requireConfirmed);
            return new Desired(form(wanted),
                    () -> applications.put(caller, wanted.name(), wanted.profiles(), wanted.pipeline()));
        }

        @Override
        public Optional<Deletion> deletion(Caller caller, ObjectId id) {
            Deletion found = retirements.describeAccount(caller, name(id));
            return Optional
                    .of(new Deletion(id.ns() + "/" + id.name(), List.of(id + " with its tokens"), found.instances(),
                            found.tokens(), found.reason(), found.restorableUntil()));
        }

        @Override
        public void delete(Caller caller, ObjectId id) {
            retirements.deleteConfirmedAccount(caller, name(id));
        }

        @Override
        public Optional<String> accessTo(Set<String> namespaces, Caller caller, ObjectId id) {
            return namespaces.contains(id.ns()) ? Optional.of("its own services and items") : Optional.empty();
        }

        private static ApplicationName name(ObjectId id) {
            return new ApplicationName(id.namespace(), id.name());
        }

        private static Object form(Application application) {
            return new ExportedForm().with("profiles", application.profiles(), List.of())
                    .with("pipeline", application.pipeline(), false).build();
        }
    }

    /** A holder's grants, written as {@code bin/roster access list} prints them. Their order has no meaning. */
    record GrantMapper(Grants grants) implements SectionMapper {

        @Override
        public Optional<Object> find(Caller caller, ObjectId id) {
            return grants.get(caller, id.selector(), Grantee.parse(id.name())).map(one -> form(one.grants()));
        }

        @Override
        public Desired read(Caller caller, ObjectId id, YamlValue value, Context context) {
            Grantee holder = Grantee.parse(id.name());
            context.requireExisting(ObjectId.of(holder), value);
            List<Grant> wanted = value.items().stream().flatMap(item -> item.validated(() -> parse(item)).stream())
                    .distinct().toList();
            if (wanted.isEmpty()) {
                throw value.mistake(holder + " has no grant; to revoke all, remove the entry and use --prune");
            }
            InvalidArgumentException.checkRange("the number of grants", wanted.size(), 1, Grants.MAX_OF_A_HOLDER);
            return new Desired(form(wanted), () -> grants.put(caller, id.selector(), holder, wanted, null));
        }

        @Override
        public void delete(Caller caller, ObjectId id) {
            grants.put(caller, id.selector(), Grantee.parse(id.name()), List.of(), null);
        }

        @Override
        public Optional<String> accessTo(Set<String> namespaces, Caller caller, ObjectId id) {
            return namespaces.contains(id.ns())
                    ? grants.get(caller, id.selector(), Grantee.parse(id.name()))
                            .map(one -> String.join(", ", form(one.grants())))
                    : Optional.empty();
        }

        private static List<Grant> parse(YamlValue item) {
            String[] words = item.scalar().strip().split("\\s+", -1);
            if (words[0].isEmpty() || words.length > 2) {
                throw item.expected("one grant, such as 'reader' or 'editor items/orders-*'");
            }
            Role role = item.choice(Role.class, words[0]);
            if (words.length == 1) {
                return List.of(new Grant(role));
            }
            String[] target = words[1].split("/", 2);
            Kind kind = item.choice(Kind.class, target[0]);
            String name = target.length > 1 ? target[1] : null;
            if (kind == Kind.OWNER || kind == Kind.ON_CALL) {
                return List.of(kind == Kind.OWNER ? Grant.owning(role, name) : Grant.onCall(role, name));
            }
            if (kind != Kind.ALL) {
                return List.of(new Grant(role, AccessScope.Kind.valueOf(kind.name()), name));
            }
            if (name == null) {
                throw item.expected("all/NAME, or only the role for the whole namespace");
            }
            return Stream.of(AccessScope.Kind.values()).map(each -> new Grant(role, each, name)).toList();
        }

        private static List<String> form(List<Grant> grants) {
            Set<String> all = grants.stream().map(Grant::toString).collect(Collectors.toSet());
            return grants.stream().map(grant -> grant.name() != null && Stream.of(AccessScope.Kind.values())
                    .allMatch(kind -> all.contains(text(grant, kind.label()))) ? text(grant, "all") : text(grant))
                    .distinct().sorted().toList();
        }

        private static String text(Grant grant) {
            return grant.owned().map(application -> grant.role().label() + " owner/" + application)
                    .or(() -> grant.onCallFor()
                            .map(application -> "editor on_call" + (application.isEmpty() ? "" : "/" + application)))
                    .orElseGet(grant::toString);
        }

        private static String text(Grant grant, String kind) {
            return grant.role().label() + " " + kind + "/" + grant.name();
        }
    }
}
