@import dev.ordeal.report.page.ReportData
@import static dev.ordeal.report.Quantities.*
@import static dev.ordeal.check.explain.Phrases.number
@param ReportData report
@if(report.availability() != null)
    !{var availability = report.availability();}
    !{var all = availability.all();}
    !{var without = availability.outsideFaults();}
    !{var during = availability.underFaults();}
    !{var unobserved = availability.faults().stream().filter(each -> !each.fault().observed()).count();}
    <dl class="tiles">
    @template.tile(name = "Operations", figure = number(all.operations()), note = all.breakdown())
    @template.tile(name = "Duration", figure = duration(report.history().endNanos()))
    @template.tile(name = "Success rate without faults", figure = percent(without.okRate()), note = percent(without.answeredRate()) + " answered", bad = without.okRate().orElse(1) < 0.5)
    @if(!availability.faults().isEmpty())
        @template.tile(name = "Success rate during faults", figure = percent(during.okRate()), note = percent(during.answeredRate()) + " answered")
    @endif
    @template.tile(name = "Faults", figure = number(availability.faults().size()), note = unobserved == 0 ? "" : report.run() == null ? "effect not recorded" : unobserved + " not fully observed", bad = unobserved > 0 && report.run() != null)
    </dl>
@endif
