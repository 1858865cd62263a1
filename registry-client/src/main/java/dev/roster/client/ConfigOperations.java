package dev.roster.client;

import dev.roster.api.Page;
import dev.roster.api.config.ConfigAdoption;
import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.ConfigImportReport;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigSummary;
import dev.roster.api.config.ConfigVersion;
import dev.roster.api.config.EffectiveConfig;
import dev.roster.api.config.EmergencyPublication;
import dev.roster.api.config.GrayActionRequest;
import dev.roster.api.config.GrayRelease;
import dev.roster.api.config.GrayReleaseRequest;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.config.PublishRules;
import dev.roster.api.config.ReviewRequest;
import dev.roster.api.config.RollbackRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Configuration items of one namespace. Thread-safe. Every method calls the server, blocks until it responds, and
 * throws a {@link RosterException} on failure.
 *
 * <p>Changes name the version that they are based on, and are rejected with {@code version-mismatch} (the problem
 * contains the current version) if another client changed the item first. They are not retried if the response is lost,
 * but throw a {@link RosterOutcomeUnknownException}.
 */
public interface ConfigOperations {

    /**
     * Publishes the first version of an item, or the first one after its deletion.
     *
     * @throws RosterRejectedException with {@code version-mismatch} if the item exists; {@code invalid-document} if the
     *     content does not parse (the violation gives line and column)
     */
    ConfigItem create(String name, PublishRequest request);

    /**
     * Publishes the next version of an item.
     *
     * @param expectedVersion the version that is current as far as the caller knows
     * @throws RosterRejectedException with {@code version-mismatch}, {@code invalid-document}
     */
    ConfigItem publish(String name, long expectedVersion, PublishRequest request);

    /**
     * Returns the current version of an item.
     *
     * @throws RosterRejectedException with {@code config-not-found}
     */
    ConfigItem get(String name);

    /**
     * Returns the current version of an item with its secrets encrypted, so that its document can be changed and
     * published by a user who may not read them.
     *
     * @throws RosterRejectedException with {@code config-not-found}
     */
    ConfigItem getForEditing(String name);

    /**
     * Validates a document without publishing it, and returns the findings.
     *
     * @throws RosterRejectedException with {@code invalid-document} if it is not valid in its format
     */
    ConfigCheck check(String name, PublishRequest request);

    /**
     * Returns the effective configuration of an application.
     *
     * @param profiles its active profiles
     * @param prefix prefix of the property names, empty for all
     */
    EffectiveConfig effective(String application, List<String> profiles, String prefix);

    /** Returns the current version of an item, if it exists. */
    Optional<ConfigItem> find(String name);

    /** Returns a page of the items, by name. */
    Page<ConfigSummary> list(PageRequest page);

    /** Returns a page of an item's history, newest first; also after its deletion. */
    Page<ConfigVersion> versions(String name, PageRequest page);

    /**
     * Returns an item as it was in one version.
     *
     * @throws RosterRejectedException with {@code version-not-found}
     */
    ConfigItem version(String name, long version);

    /**
     * Returns an item as it was in one version, with its secrets encrypted as for {@link #getForEditing}.
     *
     * @throws RosterRejectedException with {@code version-not-found}
     */
    ConfigItem versionForEditing(String name, long version);

    /**
     * Publishes the content of an earlier version again.
     *
     * @param expectedVersion the version that is current as far as the caller knows
     * @return the new version
     */
    ConfigItem rollback(String name, long expectedVersion, RollbackRequest request);

    /**
     * Deletes an item, which can be brought back for some time. If running instances use it, the server rejects that with
     * {@code confirmation-required}.
     *
     * @param expectedVersion the version that is current as far as the caller knows
     */
    void delete(String name, long expectedVersion);

    /** Deletes an item although running instances use it. */
    void deleteInUse(String name, long expectedVersion);

    /** Returns the namespace's publishing policy. */
    PublishRules publishRules();

    /** Returns the versions that were published without the review that the namespace requires, and still await one. */
    List<EmergencyPublication> emergencyPublications();

    /**
     * Records that the caller has reviewed a version that was published without review.
     *
     * @throws RosterRejectedException with {@code conflict} if it is not awaiting review, {@code review-required} if
     *     the caller has published it
     */
    EmergencyPublication review(String name, long version, ReviewRequest request);

    /**
     * Supplies the property metadata of a build, against which the application's items are validated. Only the files
     * that the server lacks are sent, and nothing is written if nothing is new.
     *
     * @param application the name of the caller's own service and item
     * @throws RosterRejectedException with {@code invalid-argument}, or with {@code conflict} if a quota is used up
     */
    void supplyMetadata(String application, PropertyMetadata metadata);

    /** Returns the adoption of an item's current version among the applications that watch it. */
    ConfigAdoption adoption(String name);

    /**
     * Starts a gray (canary) release: the document becomes the item's next version, at first for selected clients only.
     *
     * @param expectedVersion the version that is current as far as the caller knows
     * @throws RosterRejectedException with {@code version-mismatch}, {@code invalid-document}, {@code gray-release-running}
     */
    GrayRelease startGrayRelease(String name, long expectedVersion, GrayReleaseRequest request);

    /**
     * Returns a gray release.
     *
     * @param version the version that it began with
     * @throws RosterRejectedException with {@code gray-release-not-found}
     */
    GrayRelease grayRelease(String name, long version);

    /** Returns an item's running gray release and the most recently ended ones, newest first. */
    List<GrayRelease> grayReleases(String name);

    /**
     * Moves or ends a gray release.
     *
     * @param expectedNumber the release's current number as far as the caller knows
     * @throws RosterRejectedException with {@code version-mismatch} if the number differs, {@code conflict} if the
     *     action is not possible
     */
    GrayRelease actOnGrayRelease(String name, long version, long expectedNumber, GrayActionRequest request);

    /**
     * Imports an archive atomically: an export of Roster, Nacos, Apollo or Consul, or a zip of documents.
     *
     * @param parameters import options, by their names in the API, such as {@code preview}, {@code conflict},
     *     {@code source}, {@code encoding}
     * @return the outcome of each entry, and how it was interpreted
     * @throws RosterRejectedException with {@code invalid-document}, {@code conflict}, {@code invalid-argument}
     */
    ConfigImportReport importArchive(byte[] archive, Map<String, String> parameters);
}
