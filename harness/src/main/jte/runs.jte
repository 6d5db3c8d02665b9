@import dev.ordeal.harness.pages.RunListView
@param RunListView list
<section class="top">
<h1>Runs</h1>
<p class="note">${list.store()}</p>
@template.notes(notes = list.problems())
@if(list.empty())
    <p>The run store is empty. To run a trial: <code>${dev.ordeal.targetapi.shell.Shell.ordeal()} test</code></p>
@else
    <form class="filters" method="get" action="/">
    <label>Search<input type="search" name="q" value="${list.search()}"></label>
    @for(var choice : list.choices())
        @template.choice(choice = choice)
    @endfor
    <span class="actions"><button>Show</button><a href="/">Reset</a><a href="${list.jsonLink()}">JSON</a></span>
    </form>
@endif
</section>
@if(!list.empty())
    <form action="/compare" method="get">
    <div class="line"><p id="count">${list.count()}</p><button>Compare selected</button></div>
    @if(list.rows().isEmpty())
        <p>No matching runs</p>
    @else
        <table class="cards runs">
        <thead><tr>
        <th><span class="visually-hidden">Selected</span></th>
        @for(var column : list.columns())
            <th class="${column.numeric() ? "n" : null}" aria-sort="${column.order()}"><a href="${column.link()}">${column.title()}${column.order() == null ? "" : column.order().equals("ascending") ? " ↑" : " ↓"}</a></th>
        @endfor
        </tr></thead>
        <tbody>
        @for(var run : list.rows())
            <tr>
            <td class="selection" data-label="Selected"><input type="checkbox" name="run" aria-label="Select ${run.name()}" value="${run.id()}"></td>
            <th scope="row"><a href="${run.link()}">${run.name()}</a><small class="summary">${run.summary()}</small>
            @if(!run.remark().isEmpty())
                <small>${run.remark()}</small>
            @endif
            </th>
            @for(int i = 0; i < run.cells().size(); i++)
                !{var column = list.columns().get(i + 1);}
                <td class="${column.numeric() ? "n" : null}" data-label="${column.title()}">@template.badge(badge = run.cells().get(i))</td>
            @endfor
            </tr>
        @endfor
        </tbody>
        </table>
    @endif
    </form>
    @if(list.previous() != null || list.next() != null)
        <p class="paging">
        @if(list.previous() != null)
            <a rel="prev" href="${list.previous()}">← Previous</a>
        @endif
        @if(list.next() != null)
            <a rel="next" href="${list.next()}">Next →</a>
        @endif
        </p>
    @endif
@endif
