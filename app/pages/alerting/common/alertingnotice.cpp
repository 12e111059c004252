#include "pages/alerting/common/alertingnotice.h"

#include "widgets/banner.h"
#include "widgets/placement.h"

#include <QHBoxLayout>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

AlertingNotice::AlertingNotice(QWidget *parent) : QWidget(parent), m_banner(new Banner(this)), m_close(new QPushButton(tr("Close"), this))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_banner, 1);
    layout->addWidget(m_close);
    connect(m_close, &QPushButton::clicked, this, &QWidget::hide);
    connect(m_banner, &Banner::actionTriggered, this, [this] {
        hide();
        if (const auto run = std::exchange(m_run, {}))
            run();
    });
    hide();
}

void AlertingNotice::confirm(const QString &impact, const QString &actionText, std::function<void()> run)
{
    m_run = std::move(run);
    hide();
    m_banner->confirm({}, impact, actionText);
}

void AlertingNotice::confirmDestructive(const QString &prompt, const QString &impact, const QString &actionText, const QString &name,
                                        std::function<void()> run)
{
    m_run = std::move(run);
    hide();
    m_banner->confirmDestructive(prompt, impact, actionText, name);
}

void AlertingNotice::showMessage(State state, const QString &message, const QString &actionText, std::function<void()> run)
{
    m_run = std::move(run);
    placeBelowContent(*this);
    show();
    m_banner->showMessage(state, {}, message, actionText);
}

void AlertingNotice::showFailure(const BatchResults &results)
{
    if (const auto failed = std::ranges::find_if(results, [](const Result<void> &each) { return !each; }); failed != results.end())
        showMessage(State::Down, failed->error().detail);
}

} // namespace mdash::console

#include "moc_alertingnotice.cpp"
