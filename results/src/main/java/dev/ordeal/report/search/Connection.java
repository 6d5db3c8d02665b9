package dev.ordeal.report.search;

/** A service has opened a TCP connection to a port of another, or of one of its own replicas. */
public record Connection(String from, String to, int port) {}
