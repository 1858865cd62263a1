package dev.roster.server.rollout.cause;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The services that fail for one cause.
 *
 * @param first the one nearest to the cause; of a service that has lost its instances, its caller
 */
public record Incident(Diagnosis first, List<Diagnosis> others) {

    /** Groups diagnoses by their cause. The incidents with the largest share of failures come first. */
    public static List<Incident> of(List<Diagnosis> diagnoses) {
        return diagnoses.stream()
                .sorted(Comparator.comparing((Diagnosis one) -> one.calls().isEmpty() && one.cause().isLoss())
                        .thenComparingInt(one -> one.calls().size()))
                .collect(Collectors.groupingBy(one -> one.cause().identity(), LinkedHashMap::new, Collectors.toList()))
                .values().stream().map(all -> new Incident(all.getFirst(), all.subList(1, all.size())))
                .sorted(Comparator.comparingDouble(one -> -one.first.rate().percent())).toList();
    }

    /** Returns the names of the other services, except one that the cause names. */
    public List<String> alsoFailing() {
        return others.stream().map(Diagnosis::service).filter(one -> !one.equals(first.cause().service()))
                .map(one -> one.name().value()).toList();
    }

    /** Returns it in English. */
    public String message() {
        return first.message()
                + (alsoFailing().isEmpty() ? "" : " Also failing: " + String.join(", ", alsoFailing()) + ".");
    }
}
