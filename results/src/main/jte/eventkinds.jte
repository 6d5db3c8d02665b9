@param String title
@param java.util.Set<String> kinds
@if(!kinds.isEmpty())
    <details>
    <summary>${title}: ${kinds.size()}</summary>
    <ul class="files">
    @for(var kind : kinds)
        <li><code>${kind}</code></li>
    @endfor
    </ul>
    </details>
@endif
