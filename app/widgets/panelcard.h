#pragma once

#include "api/views/viewstream.h"

#include <QFrame>

class QHBoxLayout;
class QLabel;
class QVBoxLayout;

namespace mdash::console {

/// Shows one dashboard panel as computed by the node. Time series lines use a Chart, and everything else is drawn as in server-rendered
/// images.
class PanelCard final : public QFrame
{
    Q_OBJECT

public:
    PanelCard(const QString &title, QWidget *parent);

    void show(const PanelView &view, const std::vector<view::Annotation> &annotations = {});
    using QWidget::show;
    /// Shows a message instead of a panel view.
    void showMessage(const QString &message, bool isError);
    /// The button is shown next to the title, unless the card is too narrow for both.
    void setTitleButton(QWidget *button);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void setTitle(const QString &title);
    void fitTitle();
    void setContent(QWidget *content);

    QString m_fullTitle;
    QVBoxLayout *m_layout;
    QHBoxLayout *m_head;
    QLabel *m_title;
    QWidget *m_button = nullptr, *m_content = nullptr, *m_notice = nullptr;
};

} // namespace mdash::console
