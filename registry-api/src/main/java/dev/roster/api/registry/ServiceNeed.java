package dev.roster.api.registry;

/** Whether a service needs attention, most urgent first. */
public enum ServiceNeed {
    /** An operator should investigate. */
    ATTENTION,
    /** Not all instances serve, but that is intentional. */
    ON_PURPOSE,
    /** No action is needed. */
    WELL
}
