@param java.util.List<dev.ordeal.harness.pages.SearchEntry> searches
<section class="top">
<h1>Searches</h1>
@if(searches.isEmpty())
    <p>The run store has no searches yet. To run one: <code>${dev.ordeal.targetapi.shell.Shell.ordeal()} explore</code></p>
@else
    @template.searchtable(searches = searches)
@endif
</section>
