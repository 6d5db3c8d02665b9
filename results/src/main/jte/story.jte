@import dev.ordeal.check.explain.Phrases
@import dev.ordeal.report.page.Account
@import static dev.ordeal.check.explain.Phrases.count
@param Account account
@if(account.story().isPresent())
    !{var story = account.story().get();}
    @if(!story.earlier().isEmpty())
        <details><summary>${count(story.earlier().size(), "earlier step")}</summary>
        @template.storyrows(nodes = story.nodes(), rows = story.earlier().subList(Math.max(0, story.earlier().size() - 300), story.earlier().size()))
        </details>
    @endif
    @template.storyrows(nodes = story.nodes(), rows = story.rows().subList(Math.max(0, story.rows().size() - 600), story.rows().size()))
    @if(story.rows().size() > 600)
        <p class="note">These are the last 600 of ${count(story.rows().size(), "step")} since the last good moment.</p>
    @endif
    <p class="story-legend">
    @for(var state : story.states())
        <span><i class="track ${state.tone()}"></i>${state.words()}</span>
    @endfor
    @if(story.hasLeaders())
        <span><i class="track up leads"></i>leader, when last asked</span>
    @endif
    </p>
    @if(!story.later().isEmpty())
        <details><summary>${count(story.later().size(), "step")} after the failure</summary>
        @template.storyrows(nodes = story.nodes(), rows = story.later().subList(0, Math.min(300, story.later().size())))
        </details>
    @endif
@endif
