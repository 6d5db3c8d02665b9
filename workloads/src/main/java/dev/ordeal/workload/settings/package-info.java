/**
 * Settings of workloads and targets: declared once with a name, a type and a default, then read
 * from the command line, from files and from recorded trials. Read first: {@link
 * dev.ordeal.workload.settings.Settings}.
 */
package dev.ordeal.workload.settings;
