package dev.roster.api.overview;

/**
 * The requests that a service has served, as its instances or its callers report them.
 *
 * @param day the last 24 hours
 * @param hour the last hour, in more detail
 */
public record RequestCharts(RequestChart day, RequestChart hour) {}
