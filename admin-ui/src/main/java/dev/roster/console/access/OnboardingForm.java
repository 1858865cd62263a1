package dev.roster.console.access;

import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Role;
import dev.roster.console.layout.Environments;
import java.util.List;
import java.util.function.UnaryOperator;
import org.springframework.util.MultiValueMap;

/**
 * An application to create.
 *
 * @param environments the ticked and the typed namespaces, in their order
 * @param team the group that owns it; if empty, each member is an owner
 * @param onCall whether the owners may stop and undo changes without review
 * @param secrets whether its tokens read secrets
 */
record OnboardingForm(String name, List<String> environments, String team, List<String> members, boolean onCall,
        List<String> profiles, boolean secrets) {

    static OnboardingForm of(MultiValueMap<String, String> fields, Environments known) {
        UnaryOperator<String> text = field -> String.join(" ", fields.getOrDefault(field, List.of())).strip();
        return new OnboardingForm(text.apply("name"),
                known.inOrder(Names.in(text.apply("environments") + " " + text.apply("others"))),
                text.apply("team"), Names.in(text.apply("members")), text.apply("onCall").equals("true"),
                Names.in(text.apply("profiles")), text.apply("secrets").equals("true"));
    }

    List<String> owners() {
        return team.isEmpty() ? members.stream().map("user:"::concat).toList() : List.of("group:" + team);
    }

    List<Grant> grants() {
        Grant owner = new Grant(Role.EDITOR, Kind.OWNER, name);
        return onCall ? List.of(owner, new Grant(Role.EDITOR, Kind.ON_CALL, name)) : List.of(owner);
    }
}
