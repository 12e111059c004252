#pragma once

#include "panels/panelview.h"

#include <QFrame>

class QLabel;
class QVBoxLayout;

namespace mdash::console {

class Chart;

/// One panel of a dashboard as its node worked it out. Kinds that this program cannot draw show their values as a table.
class PanelCard final : public QFrame
{
    Q_OBJECT

public:
    PanelCard(const QString &title, QWidget *parent);

    void show(const PanelView &view);
    using QWidget::show;
    /// Instead of a view.
    void say(const QString &sentence, bool isError);

private:
    void setContent(QWidget *content);

    QLabel *m_title;
    QVBoxLayout *m_layout;
    QWidget *m_content = nullptr;
};

} // namespace mdash::console
