package dev.roster.server.config.apollo;

import dev.roster.server.config.transfer.ApolloName;
import dev.roster.server.security.Caller;
import java.util.List;
import java.util.stream.Stream;

/**
 * The Apollo client of a request.
 *
 * @param dataCenter empty if it names none
 * @param signed whether it has proved that it has an access key of its application
 */
public record ApolloClient(Caller caller, String app, String cluster, String dataCenter, boolean signed) {

    /** Returns the names under which a namespace is looked up, in order. */
    List<ApolloName> names(String namespace, boolean isPublic) {
        return Stream
                .of(cluster.equalsIgnoreCase(ApolloName.DEFAULT_CLUSTER) ? "" : cluster, dataCenter,
                        ApolloName.DEFAULT_CLUSTER)
                .filter(one -> !one.isEmpty()).distinct().map(one -> new ApolloName(app, one, namespace, isPublic))
                .toList();
    }
}
