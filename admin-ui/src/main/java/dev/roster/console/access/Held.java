package dev.roster.console.access;

import dev.roster.api.security.Grant;
import dev.roster.api.security.GrantsRequest;
import dev.roster.api.security.HolderGrants;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * What somebody was granted in a namespace at a moment. A change names the revision, so that nothing is lost that others decide meanwhile.
 *
 * @param grants what; empty if nothing
 * @param revision that of the grants, 0 if there are none
 */
record Held(List<Grant> grants, long revision) {

    static Held find(Api api, String namespace, String holder) {
        return api
                .find(ApiCall.get("/namespaces/{ns}/grants/{holder}", namespace, holder), HolderGrants.class,
                        "holder-not-found")
                .map(present -> new Held(present.grants(), present.revision())).orElse(new Held(List.of(), 0));
    }

    /** Replaces the grants of a revision; rejected with {@code conflict} if they have changed since. */
    static void replace(Api api, String namespace, String holder, List<Grant> grants, long revision) {
        String path = "/namespaces/{ns}/grants/{holder}";
        api.tell(grants.isEmpty()
                ? ApiCall.delete(path, namespace, holder).query("revision", revision)
                : ApiCall.put(path, namespace, holder).body(new GrantsRequest(grants, revision)));
    }

    /** Returns the grants as pages list them: those that cover all kinds as one. */
    public List<Grant> shown() {
        return Grant.collapse(grants);
    }

    /**
     * Returns the grants with another one, which takes the place of a smaller role on the same; the present ones if they say it
     * already.
     */
    List<Grant> with(Grant added) {
        List<Grant> same = shown().stream().filter(
                grant -> grant.kind() == added.kind() && Objects.equals(grant.name(), added.name())).toList();
        if (same.stream().anyMatch(grant -> grant.role().compareTo(added.role()) >= 0)) {
            return grants;
        }
        List<Grant> all = new ArrayList<>(shown());
        all.removeAll(same);
        all.add(added);
        return Grant.expand(all).stream().distinct().toList();
    }

    /**
     * Returns the position of a {@linkplain #shown shown} grant in the stored list; for one on all kinds, that of one of
     * its parts. Members of 0.3.0 expect this position, and may get the form during a rolling upgrade.
     */
    public int indexOf(Grant shown) {
        return grants.indexOf(Grant.expand(List.of(shown)).getFirst());
    }

    /** Returns the grants without the one at a position of the stored list, or without its role and name on all kinds. */
    List<Grant> without(int index, boolean allKinds) {
        Grant revoked = grants.get(index);
        List<Grant> gone = Grant
                .expand(List.of(allKinds ? new Grant(revoked.role(), Grant.Kind.ALL, revoked.name()) : revoked));
        return grants.stream().filter(grant -> !gone.contains(grant)).toList();
    }
}
