package dev.roster.api.config;

import java.util.List;

/**
 * A reason to doubt that a gray release tests its version.
 *
 * @param code {@code unknown-instances}, {@code unconfirmed-instances}, {@code no-client-reached} or {@code not-tried};
 *     later releases may add others
 * @param step number of the step that it is about, 1 for the first
 * @param message an explanation in English
 * @param instances the instances that it is about, possibly none
 * @param blocking whether it keeps an automatic release from advancing
 */
public record GrayWarning(String code, int step, String message, List<String> instances, boolean blocking) {
    public GrayWarning {
        instances = List.copyOf(instances);
    }
}
