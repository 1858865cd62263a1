package dev.roster.api.config;

import java.util.List;

/**
 * What some changes would publish.
 *
 * @param changes in the order of the request
 * @param rejections the running clients that will reject a document
 */
public record ConfigPreview(List<PreviewedChange> changes, List<ClientRejection> rejections) {

    public ConfigPreview {
        changes = List.copyOf(changes);
        rejections = List.copyOf(rejections);
    }
}
