#include "shell/pageregistry.h"

using namespace std::chrono_literals;

namespace mdash::console {

PageRegistry::PageRegistry(PageSource source) : m_source(std::move(source)), m_pages(m_source.ids.size(), nullptr)
{
    m_next.setInterval(5ms);
    connect(&m_next, &QTimer::timeout, this, [this] {
        if (const qsizetype rank = m_pages.indexOf(nullptr); rank >= 0)
            std::ignore = page(m_source.ids[rank]);
        else
            m_next.stop();
    });
}

Page &PageRegistry::page(const QString &id)
{
    const qsizetype rank = std::max<qsizetype>(0, m_source.ids.indexOf(id));
    if (Page *known = m_pages[rank])
        return *known;
    Page *fresh = m_pages[rank] = m_source.create(m_source.ids[rank]);
    Q_EMIT created(fresh, static_cast<int>(rank));
    return *fresh;
}

Page &PageRegistry::another(const QString &id)
{
    Page *fresh = m_source.create(m_source.ids.contains(id) ? id : m_source.ids.first());
    Q_EMIT created(fresh, -1);
    return *fresh;
}

QList<Page *> PageRegistry::pages() const
{
    QList<Page *> there = m_pages;
    there.removeAll(nullptr);
    return there;
}

void PageRegistry::createInBackground()
{
    m_next.start();
}

void PageRegistry::discard()
{
    m_pages.fill(nullptr);
    Q_EMIT discarded();
}

void PageRegistry::createAll()
{
    for (const QString &id : std::as_const(m_source.ids))
        std::ignore = page(id);
}

} // namespace mdash::console

#include "moc_pageregistry.cpp"
