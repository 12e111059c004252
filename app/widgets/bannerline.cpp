#include "widgets/bannerline.h"

#include "widgets/banner.h"

#include <QPushButton>

namespace mdash::console {
namespace {

/// What the user is doing gives way only to an outage. A result that has had time to be read gives way to warnings.
int importanceOf(State state, Banner::Subject subject, bool isNew)
{
    if (subject >= Banner::Subject::LastAction)
        return isNew || (subject == Banner::Subject::OpenTask && state != State::Ok) ? 4 : 1;
    if (state == State::Down)
        return subject == Banner::Subject::Window ? 5 : 3;
    return state == State::Ok ? 0 : state == State::Info ? 1 : 2;
}

} // namespace

BannerLine &BannerLine::of(Banner &banner)
{
    auto *line = banner.window()->findChild<BannerLine *>(QString(), Qt::FindDirectChildrenOnly);
    if (!line)
        line = new BannerLine(banner.window());
    if (!line->m_banners.contains(&banner)) {
        line->m_banners.append(&banner);
        connect(&banner, &QObject::destroyed, line, &BannerLine::arrange, Qt::QueuedConnection);
    }
    return *line;
}

QList<Banner *> BannerLine::byImportance()
{
    m_banners.removeIf([this](const Banner *banner) { return !banner || banner->window() != parent(); });
    QList<Banner *> current;
    for (Banner *banner : std::as_const(m_banners)) {
        if (banner->m_hasMessage && (banner->parent() == parent() || banner->parentWidget()->isVisibleTo(banner->window())))
            current.append(banner);
    }
    std::ranges::stable_sort(current, std::greater(), [](const Banner *banner) {
        return std::pair(importanceOf(banner->m_state, banner->m_subject.value_or(Banner::Subject::Page), !banner->m_newUntil.hasExpired()),
                         banner->m_subject);
    });
    return current;
}

void BannerLine::arrange()
{
    const QList<Banner *> current = byImportance();
    m_showsAll &= current.size() > 1;
    for (Banner *banner : std::as_const(m_banners)) {
        const qsizetype position = current.indexOf(banner);
        banner->m_others->setVisible(position == 0 && current.size() > 1);
        banner->setVisible(position == 0 || (position > 0 && m_showsAll));
    }
    if (current.size() > 1)
        current.front()->m_others->setText(m_showsAll ? tr("Hide the others") : tr("Other messages: %1").arg(current.size() - 1));
}

void BannerLine::toggle()
{
    m_showsAll = !m_showsAll;
    arrange();
}

} // namespace mdash::console

#include "moc_bannerline.cpp"
