"""Start a story with dates from the workbench's form."""


def start(user, question):
    user.go(f"/start/{question}")
    user.see(".form")
    user.page.get_by_role("combobox").fill("Japan")
    user.page.keyboard.press("Enter")
    user.see(".question")
    return user.answer()
