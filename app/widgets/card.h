#pragma once

#include <QLabel>
#include <QVBoxLayout>

namespace mdash::console {

/// The title of a page, section or card. It scales with the application's text size.
class Heading final : public QLabel
{
    Q_OBJECT

public:
    enum class Level { Page, Detail, Section };

    explicit Heading(const QString &text, QWidget *parent = nullptr, Level level = Level::Section);

protected:
    bool event(QEvent *event) override;

private:
    void followFont();

    Level m_level;
};

/// Creates a word-wrapped plain-text hint in the secondary text colour.
[[nodiscard]] QLabel *hintLabel(const QString &text, QWidget *parent = nullptr);

/// Returns a frameless area that takes @p content from its parent, and scrolls it if it does not fit.
[[nodiscard]] QWidget *scrollable(QWidget *content);

/// A framed surface that groups related widgets, with an optional title.
class Card : public QFrame
{
    Q_OBJECT

public:
    explicit Card(const QString &title = {}, QWidget *parent = nullptr);

    [[nodiscard]] QVBoxLayout &body() { return *m_body; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QVBoxLayout *m_body;
};

} // namespace mdash::console
