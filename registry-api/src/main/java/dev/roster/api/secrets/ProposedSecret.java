package dev.roster.api.secrets;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a change set does to a secret in Roster's own store. Its values are never returned.
 *
 * @param path its application and name
 * @param action what is done
 * @param baseNumber the change set can be published only while the secret has this number
 * @param fields the names of those that get a value or are deleted
 * @param sharedWith the new patterns of other items that may refer to it; null if they stay
 */
public record ProposedSecret(String path, SecretChangeRequest.Action action, long baseNumber, List<String> fields,
        @Nullable List<String> sharedWith) {

    public ProposedSecret {
        fields = List.copyOf(fields);
    }
}
