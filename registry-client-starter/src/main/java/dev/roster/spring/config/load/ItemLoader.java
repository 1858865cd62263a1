package dev.roster.spring.config.load;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.client.Watched.Origin;
import dev.roster.spring.client.SpringTests;
import dev.roster.spring.config.load.RosterConfigDataResource.Demand;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigDataResourceNotFoundException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/** Loads items as property sources, and logs where each comes from. For one start or refresh. */
final class ItemLoader {

    private final ImportedItems source;
    private final ConfigurableEnvironment environment;
    private final Log log;
    private boolean saidThatNothingIsKnown;

    ItemLoader(ImportedItems source, ConfigurableEnvironment environment, Log log) {
        this.source = source;
        this.environment = environment;
        this.log = log;
    }

    /**
     * Returns the active documents of an item, the one that wins first.
     *
     * @throws ConfigDataResourceNotFoundException if the resource's demand is not met
     * @throws RosterConfigInvalidException if it does not parse, and no last good copy can take its place
     */
    List<PropertySource<?>> load(RosterConfigDataResource resource) {
        ConfigItem item = answer(resource).item();
        try {
            return documents(resource, item);
        } catch (RosterConfigInvalidException e) {
            return fallBack(resource, Objects.requireNonNull(item), e);
        }
    }

    private List<PropertySource<?>> fallBack(RosterConfigDataResource resource, ConfigItem item,
            RosterConfigInvalidException thrown) {
        RosterConfigInvalidException failure = thrown.isAboutSecrets()
                ? new RosterConfigInvalidException(item, source.advice().secrets(item))
                : thrown;
        String message = String.valueOf(failure.getMessage());
        // The message of a parser may quote a key, so it stays in the log.
        if (!source.unreadable(resource.item(),
                failure.isAboutSecrets() ? message : "not valid " + item.format() + ", see the log")) {
            throw failure;
        }
        log.error(source.importOf(resource.item()).describeFallBack(message));
        return documents(resource, answer(resource).item());
    }

    private List<PropertySource<?>> documents(RosterConfigDataResource resource, @Nullable ConfigItem item) {
        if (item == null && resource.demand() == Demand.ITEM) {
            throw new ConfigDataResourceNotFoundException(resource);
        }
        if (item != null && Set.of(ConfigFormat.TOML, ConfigFormat.XML, ConfigFormat.TEXT).contains(item.format())) {
            log.warn("Version " + item.version() + " of " + resource + " sets no properties, since its format is "
                    + item.format() + ". Use YAML, properties or JSON");
        }
        return item == null
                ? List.of()
                : DocumentActivation.active(item, ConfigDocuments.parse(ItemSources.nameOf(resource.item()), item),
                        environment);
    }

    private ImportedItems.Answer answer(RosterConfigDataResource resource) {
        try {
            ImportedItems.Answer answer = source.load(resource.item());
            ConfigItem item = answer.item();
            if (answer.origin() == Origin.LAST_GOOD) {
                warn(answer.failure(), Obstacle.of(answer.failure()).headline() + ": " + resource + " is "
                        + (item == null
                                ? "missing, as it was when Roster was last reachable"
                                : "the last good copy, version "
                                        + item.version())
                        + " (" + reason(answer.failure()) + ")"
                        + (source.denied().contains(resource.item().shownIn(source.namespace()))
                                ? ". " + source.advice().grant(resource.item())
                                : ""));
            } else if (item != null) {
                log.info("Loaded " + resource + ", version " + item.version());
            } else if (resource.demand() == Demand.ITEM) {
                log.info("There is no " + resource + (resource.item().name().matches(".*\\.(ya?ml|properties|json)")
                        ? ". Imported documents are usually named without their extension"
                        : ""));
            }
            return answer;
        } catch (RosterConfigUnavailableException e) {
            if (e.grant() != null && !source.hasStarted()) {
                // Even an optional import: without its profile's item, an application would serve with the base values.
                throw e;
            }
            logUnavailable(resource, e);
            if (resource.demand() == Demand.NOTHING) {
                return new ImportedItems.Answer(Origin.SERVER, null, null);
            }
            throw new ConfigDataResourceNotFoundException(resource, e);
        } catch (IllegalArgumentException e) {
            if (resource.demand() == Demand.ITEM) {
                log.warn("The import of " + resource + " names no valid item. Write roster:<item> or"
                        + " roster:<namespace>/<item>, and put the server's address into roster.client.addresses");
                throw new ConfigDataResourceNotFoundException(resource, e);
            }
            log.warn("No configuration item can be called '" + resource.item().name()
                    + "': set roster.config.name to give the application's item another name");
            return new ImportedItems.Answer(Origin.SERVER, null, null);
        }
    }

    private void logUnavailable(RosterConfigDataResource resource, RosterConfigUnavailableException e) {
        if (e.grant() != null) {
            log.warn("Roster denies access to " + resource + " (" + reason(e.getCause())
                    + "). " + e.grant());
            return;
        }
        String message = Obstacle.of(e).headline() + ": " + resource + " is not known and there is no last good copy ("
                + reason(e.getCause())
                + "). If its import is optional, the application starts without configuration from Roster";
        if (saidThatNothingIsKnown || isExpected(e) || resource.demand() == Demand.NOTHING) {
            log.debug(message);
        } else {
            log.error(message);
            saidThatNothingIsKnown = true;
        }
    }

    private void warn(@Nullable Throwable failure, String message) {
        if (isExpected(failure)) {
            log.debug(message);
        } else {
            log.warn(message);
        }
    }

    /** Many tests run without a server or a token. The client's auto-configuration logs one line for them. */
    private static boolean isExpected(@Nullable Throwable failure) {
        Obstacle obstacle = Obstacle.of(failure);
        return (obstacle == Obstacle.AWAY || obstacle == Obstacle.TOKEN_FILE) && SpringTests.isStartingContext();
    }

    private static String reason(@Nullable Throwable failure) {
        return failure == null ? "unknown" : String.valueOf(failure.getMessage());
    }
}
